import { type ReactNode, useEffect, useMemo, useState } from 'react';
import type { Problem } from '#engine/simulation/scenarios/types.ts';
import { MIN_SCORE_FOR_HARD } from '#runs/on-call/records.ts';
import { dealShift } from '#runs/on-call/shift.ts';
import { type LinkedShift, readShiftLink, writeShiftLink } from '#runs/on-call/shiftLink.ts';
import { readBookmark, saveBookmark } from '../../state/bookmarks.ts';
import {
  keepFinishedShifts,
  readExperience,
  readFinishedShifts,
  readRecords,
  startShift,
  useShiftProgress,
} from '../../state/shifts.ts';
import { Button, LinkButton } from '../../ui/index.ts';
import styles from './OnCall.module.css';
import { PastShifts } from './PastShifts.tsx';
import { drawSeed, RoomDialog } from './RoomDialog.tsx';
import { Sheet } from './Sheet.tsx';
import { RULES, Shift } from './Shift.tsx';

type Props = { readonly query: URLSearchParams; readonly siteMenu: ReactNode };

function startNewShift(): void {
  const deals = dealShift(drawSeed(), { experience: readExperience() });
  startShift(deals);
  location.assign(writeShiftLink({ deals }));
}

/** The shift begins with its opening, which has its rules. */
function HardShiftButton() {
  const open = () =>
    location.assign(writeShiftLink({ deals: dealShift(drawSeed(), { experience: readExperience(), isHard: true }) }));
  return (
    readRecords().isHardOffered && (
      <Button size="large" onClick={open}>
        Play a hard shift
      </Button>
    )
  );
}

/** The game at `#/on-call`. */
export default function OnCallPage({ query, siteMenu }: Props) {
  const keys = String(query);
  const linked = useMemo(() => readShiftLink(new URLSearchParams(keys)), [keys]);
  if (linked?.ok) return <BookmarkedShift key={keys} shift={linked.value} siteMenu={siteMenu} />;
  return <Start problem={linked?.problem} siteMenu={siteMenu} />;
}

function BookmarkedShift({ shift, siteMenu }: Pick<Props, 'siteMenu'> & { readonly shift: LinkedShift }) {
  const progress = useShiftProgress(shift.deals);
  useEffect(() => {
    if (progress === undefined) return;
    const name = `On call: incident ${progress.tries.length} of ${shift.deals.length}`;
    const href = writeShiftLink(shift);
    const isFinished = progress.screen === 'result';
    // Going back to an old result must not hide a shift that is under way.
    if (!isFinished || readBookmark('shift')?.href === href) saveBookmark('shift', { name, href, isFinished });
  }, [progress, shift]);
  const another = (
    <>
      <HardShiftButton />
      <Button size="large" onClick={startNewShift}>
        Another shift
      </Button>
    </>
  );
  return (
    <div className={styles.page}>
      <Shift {...shift} menu={siteMenu} resultButtons={another} />
    </div>
  );
}

function Start({ problem, siteMenu }: Pick<Props, 'siteMenu'> & { readonly problem: Problem | undefined }) {
  const [isForRoom, setForRoom] = useState(false);
  const bookmark = readBookmark('shift');
  const unfinishedHref = !bookmark?.isFinished && bookmark?.href?.startsWith('#/on-call?') ? bookmark.href : undefined;
  const [finished, records] = [readFinishedShifts(), readRecords()];
  useEffect(keepFinishedShifts, []);
  return (
    <div className={styles.page}>
      <div className={styles.game} data-on-call="start">
        <header className={styles.header}>
          {siteMenu}
          <h1>On call</h1>
        </header>
        <Sheet
          title="Five systems are about to break."
          onNext={unfinishedHref ? () => location.assign(unfinishedHref) : startNewShift}
          buttons={
            <>
              {unfinishedHref && (
                <LinkButton kind="primary" size="large" href={unfinishedHref}>
                  Continue your shift
                </LinkButton>
              )}
              <Button kind={unfinishedHref ? 'quiet' : 'primary'} size="large" onClick={startNewShift}>
                {unfinishedHref || problem ? 'Start a new shift' : 'Start the shift'}
              </Button>
              <HardShiftButton />
              <Button kind="plain" aria-haspopup="dialog" onClick={() => setForRoom(true)}>
                Play with a room
              </Button>
            </>
          }
        >
          {problem && (
            <p className={styles.problem} role="alert">
              {`We can’t open this link’s shift, because ${problem.where === 'link' ? '' : 'its key '}${problem.sentence}. The link may have been cut short, or come from a newer Lockstep. Ask for it again, or start a new shift.`}
            </p>
          )}
          <p>{RULES}</p>
          <p>
            A shift takes about four minutes. Afterwards, you can challenge a colleague to the same one.{' '}
            {!records.isHardOffered && `Score ${MIN_SCORE_FOR_HARD} or more to unlock hard shifts.`}
          </p>
          {finished.length > 0 && <PastShifts {...{ finished, records }} />}
        </Sheet>
      </div>
      {isForRoom && <RoomDialog onClose={() => setForRoom(false)} />}
    </div>
  );
}
