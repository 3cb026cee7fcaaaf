import { useState } from 'react';
import { formatCounted } from '#common/format/format.ts';
import { dealShift } from '#runs/on-call/shift.ts';
import { writeShiftLink } from '#runs/on-call/shiftLink.ts';
import { WORLD_IDS, type WorldId } from '#worlds/registry/ids.ts';
import { PLAYGROUNDS } from '#worlds/registry/playgrounds.ts';
import { getLiveUrl, LOCAL_LINK_WARNING } from '../../state/absoluteUrl.ts';
import { useLiveSession } from '../../state/liveSession.ts';
import { isLocalUrl } from '../../state/publishedUrl.ts';
import { CopyButton } from '../../ui/CopyButton.tsx';
import { Button, Checkbox, Dialog, LinkButton } from '../../ui/index.ts';
import { QrCode } from '../../ui/QrCode.tsx';
import styles from './OnCall.module.css';

export const drawSeed = (): number => Math.floor(Math.random() * 2 ** 32);

/** A trainer chooses the systems, and gets one link for the room. */
export function RoomDialog({ onClose }: { onClose(): void }) {
  const [worlds, setWorlds] = useState<readonly WorldId[]>(WORLD_IDS);
  const [seed, setSeed] = useState(drawSeed);
  const [isHard, setHard] = useState(false);
  const live = useLiveSession();
  const deals = dealShift(seed, { worlds, isHard });
  const link = deals.length > 0 && writeShiftLink({ deals });
  const url = link && getLiveUrl(link, live);
  const toggle = (world: WorldId, isOn: boolean) =>
    setWorlds(isOn ? [...worlds, world] : worlds.filter((other) => other !== world));
  return (
    <Dialog
      title="One shift for the room"
      onClose={onClose}
      figure={url ? <QrCode text={url} label="A QR code of the shift’s link" /> : <span />}
      actions={
        link &&
        url && (
          <>
            <Button onClick={() => setSeed(drawSeed)}>Deal again</Button>
            <CopyButton text={url}>Copy link</CopyButton>
            <LinkButton kind="primary" href={link}>
              Play it here
            </LinkButton>
          </>
        )
      }
    >
      <fieldset className={styles.systems}>
        <legend>{`Everyone gets the same ${link ? formatCounted(deals.length, 'incident') : 'incidents'} from these systems:`}</legend>
        {WORLD_IDS.map((world) => (
          <Checkbox
            key={world}
            label={PLAYGROUNDS[world].name}
            checked={worlds.includes(world)}
            onChange={(isOn) => toggle(world, isOn)}
          />
        ))}
      </fieldset>
      <p>
        <Checkbox label="Hard shift: no label names the cause" checked={isHard} onChange={setHard} />
      </p>
      {url ? <pre className={styles.challenge}>{url}</pre> : <p role="status">Choose at least one system.</p>}
      {url && isLocalUrl(url) && <p>{LOCAL_LINK_WARNING}</p>}
    </Dialog>
  );
}
