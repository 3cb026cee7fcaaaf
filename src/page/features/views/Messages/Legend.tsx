import type { ReactNode, Ref } from 'react';
import { createMessageMarks } from '#engine/scene/messageMarks.ts';
import type { LaneWorld } from '#engine/scene/spaceTime/laneWorld.ts';
import { getMessageColour, SYMBOL_SIZES } from '#engine/scene/spaceTime/messageLines.ts';
import { useSession } from '../../session/useSession.ts';
import { SvgMarks } from '../../stage/SvgMarks.tsx';
import { JobPicker } from './JobPicker.tsx';
import type { JobFocus } from './jobFocus.ts';
import styles from './Messages.module.css';

export type LegendProps = {
  readonly world: LaneWorld;
  readonly jobFocus: JobFocus | undefined;
  readonly ref: Ref<HTMLDivElement>;
};

/** Explains the diagram's symbols, line styles and labels. */
export function Legend({ world, jobFocus, ref }: LegendProps) {
  const parameters = useSession(({ frame }) => frame.view.parameters);
  const entries = world.legend.filter((entry) => entry.isUsed?.(parameters) ?? true);
  return (
    <div ref={ref} className={styles.legend}>
      <ul>
        {entries.map(({ appearance, label }) => (
          <li key={label}>
            {appearance.isMinor ? (
              <LegendSymbol width={22}>
                <path
                  d="M-11 6L11 -6"
                  className={styles.line}
                  style={{ stroke: getMessageColour(appearance) }}
                  strokeDasharray={appearance.isHollow ? '5 4' : undefined}
                />
              </LegendSymbol>
            ) : (
              <LegendSymbol width={SYMBOL_SIZES[appearance.form].width}>
                <SvgMarks marks={createMessageMarks(appearance, 1, false)} />
              </LegendSymbol>
            )}
            {label}
          </li>
        ))}
        <li>
          <LegendSymbol width={14}>
            <path d="M-7 -7L7 7M7 -7L-7 7" className={styles.cross} />
          </LegendSymbol>
          lost
        </li>
        {world.words?.map(({ word, means }) => (
          <li key={word}>
            <b>{word}</b>: {means}
          </li>
        ))}
      </ul>
      {jobFocus && <JobPicker focus={jobFocus} />}
      <p>Press an arrow to open it</p>
    </div>
  );
}

const LegendSymbol = ({ width, children }: { readonly width: number; readonly children: ReactNode }) => (
  <svg viewBox={`${-width / 2} -16 ${width} 32`} aria-hidden="true">
    {children}
  </svg>
);
