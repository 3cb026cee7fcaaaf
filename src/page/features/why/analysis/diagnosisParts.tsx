import type { ReactNode } from 'react';
import { type Diagnosis, type Fix, formatDiagnosis } from '#engine/narration/fix.ts';
import { useSession } from '../../session/useSession.ts';
import { TimedText } from '../TimedText.tsx';
import styles from './Diagnosis.module.css';
import { type AnswerPeriod, describeFixPeriod, describeHarmPeriod } from './describePeriods.ts';
import { FailureName, type FailureNameProps } from './FailureName.tsx';

type RenderFix = (fix: Fix) => ReactNode;

export function FixList({ fixes, renderFix }: { readonly fixes: readonly Fix[]; readonly renderFix: RenderFix }) {
  if (fixes.length === 0) return null;
  return (
    <ul className={styles.list}>
      {fixes.map((fix) => (
        <li key={fix.title}>{renderFix(fix)}</li>
      ))}
    </ul>
  );
}

type DisclosureProps = {
  readonly summary: string;
  readonly isOpen?: boolean | undefined;
  readonly children: ReactNode;
};

export function Disclosure({ summary, isOpen = false, children }: DisclosureProps) {
  return (
    <details className={styles.disclosure} open={isOpen}>
      <summary>{summary}</summary>
      {children}
    </details>
  );
}

/** For use inside a disclosure, so that nothing takes two presses to reach. */
function Section({ summary, children }: DisclosureProps) {
  return (
    <>
      <p className={styles.eyebrow}>{summary}</p>
      {children}
    </>
  );
}

export function Advice({ text }: { readonly text: string | undefined }) {
  if (!text) return null;
  return (
    <p>
      <TimedText text={text} />
    </p>
  );
}

export function FixPeriod({ period }: { readonly period: AnswerPeriod }) {
  const heading = describeFixPeriod(period);
  return heading && <p className={styles.eyebrow}>{heading}</p>;
}

type CauseAndFixesProps = {
  readonly diagnosis: Diagnosis;
  /** The harm is measured up to `knownMicros`, and the fixes up to the run's end. */
  readonly period: AnswerPeriod;
  readonly renderFix: RenderFix;
};

/** The harm, its cause, the advice and the fixes. Numbers that don't end at the playhead name their period. */
export function CauseAndFixes({ diagnosis, period, renderFix }: CauseAndFixesProps) {
  const { harm, advice, fixes, foldedFixes, rejectedFixes } = diagnosis;
  const isAtPlayhead = useSession(({ viewMicros }) => viewMicros === period.knownMicros);
  return (
    <>
      {!isAtPlayhead && harm !== '' && <p className={styles.eyebrow}>{describeHarmPeriod(period)}</p>}
      <p className={styles.cause}>
        <TimedText text={formatDiagnosis({ ...diagnosis, advice: undefined })} />
      </p>
      <Advice text={advice} />
      {fixes.length + foldedFixes.length + rejectedFixes.length > 0 && <FixPeriod period={period} />}
      <FixList fixes={fixes} renderFix={renderFix} />
      {foldedFixes.length > 0 && (
        <Section summary={`More fixes (${foldedFixes.length})`}>
          <FixList fixes={foldedFixes} renderFix={renderFix} />
        </Section>
      )}
      {rejectedFixes.length > 0 && (
        <Section summary={`Fixes that don’t work here (${rejectedFixes.length})`}>
          <ul className={styles.list}>
            {rejectedFixes.map(({ title, description, reason }) => (
              <li key={title} className={styles.rejected}>
                <strong>{`${title}.`}</strong> {description} {reason}
              </li>
            ))}
          </ul>
        </Section>
      )}
    </>
  );
}

type PastActionsProps = { readonly actions: readonly Fix[]; readonly isOpen?: boolean; readonly renderFix: RenderFix };

/** A disclosure if `isOpen` is given, and else a plain section. */
export function PastActions({ actions, isOpen, renderFix }: PastActionsProps) {
  if (actions.length === 0) return null;
  const Wrapper = isOpen === undefined ? Section : Disclosure;
  return (
    <Wrapper summary={`What an operator could have done (${actions.length})`} isOpen={isOpen}>
      <FixList fixes={actions} renderFix={renderFix} />
    </Wrapper>
  );
}

const ORDINALS = ['second', 'third'];

type OtherFailuresProps = Omit<FailureNameProps & CauseAndFixesProps, 'diagnosis'> & {
  readonly diagnoses: readonly Diagnosis[];
};

/** The other harms of the same run, each with its own cause and fixes. */
export function OtherFailures({ diagnoses, period, renderFix, ...nameProps }: OtherFailuresProps) {
  return diagnoses.map((diagnosis, index) => (
    <div key={diagnosis.harm} className={styles.second}>
      <p className={styles.eyebrow}>{`A ${ORDINALS[index] ?? 'further'} failure in this run`}</p>
      <FailureName diagnosis={diagnosis} {...nameProps} />
      <CauseAndFixes diagnosis={diagnosis} period={period} renderFix={renderFix} />
    </div>
  ));
}
