import type { ReactNode } from 'react';
import { STACKS } from '#engine/vendors/stacks.ts';
import { checkSubject } from '#tools/config-check/checkSubject.ts';
import { formatPlace, type Subject } from '#tools/config-check/reader/types.ts';
import type { JobTimes } from '#tools/config-check/rule.ts';
import { findStackCheck, getStackCheck, STACK_CHECKS } from '#tools/config-check/stacks.ts';
import { to } from '../../../state/route.ts';
import { getWorldModule } from '../../../state/worldModules.ts';
import { ErrorMessage, formatCounted, Lazy, Panel, Select } from '../../../ui/index.ts';
import { markIdentifiers } from '../../../ui/inlineCode.tsx';
import { useFileDrop } from '../../../ui/useFileDrop.ts';
import page from '../page.module.css';
import styles from './CheckPage.module.css';
import { FileField } from './FileField.tsx';
import { getFormFields, withFormFields } from './formFields.ts';
import { getEdits, useFormStore } from './formStore.ts';
import { readJobTime } from './jobTime.ts';
import { openDroppedFiles } from './openFiles.ts';
import { Results } from './Results.tsx';
import { Settings } from './Settings.tsx';
import { getSubjectKey, toSubjectRef } from './subjectIdentity.ts';
import { TextField } from './TextField.tsx';
import { useLinkedFinding } from './useLinkedFinding.ts';
import { useSubjects } from './useSubjects.ts';

function chooseStack(id: string): void {
  useFormStore.setState({ selection: 'stack' });
  location.replace(to.check(id));
}

/** Checks a real system's settings. The URL holds only the stack. */
export default function CheckPage({ query }: { readonly query: URLSearchParams }) {
  useLinkedFinding();
  useFileDrop(openDroppedFiles, { isExclusive: true });
  const { subjects, editable, selected, refusals, notes, isLoading } = useSubjects(findStackCheck(query.get('stack')));
  const { jobTime, longestJobTime, edits } = useFormStore();
  const usual = readJobTime(jobTime);
  const longest = readJobTime(longestJobTime, usual.ms);
  const jobs = usual.ms === undefined ? undefined : { usualMs: usual.ms, longestMs: longest.ms ?? usual.ms };
  const hasJobs = selected !== undefined && !getStackCheck(selected.stack).ignoresJobs;
  const formFields = selected ? getFormFields(selected, getEdits(edits, selected, editable)) : [];
  const others = subjects
    .filter((subject) => subject !== selected)
    .map((subject) => withFormFields(subject, getFormFields(subject, getEdits(edits, subject, editable))));
  const hasError = formFields.some(({ error }) => error) || (hasJobs && Boolean(usual.error ?? longest.error));
  return (
    <article className={page.page}>
      <header>
        <h1 className={page.title}>Check your configuration</h1>
        <p className={page.lead}>Find out where your settings fail, watch it happen, and get the fix.</p>
      </header>
      <div className={styles.columns}>
        <Panel question="What do you run?">
          <div className={styles.stack}>
            {selected && (
              <Select
                label="Stack"
                value={selected.stack}
                options={STACK_CHECKS.map(({ id, title }) => ({ value: id, label: title }))}
                onChange={chooseStack}
              />
            )}
            <FileField subjects={editable} />
            {refusals.length > 0 && (
              <ErrorMessage title={subjects.length > 0 ? 'Not everything was read.' : 'Nothing was read.'}>
                {refusals.map(({ sentence }) => (
                  <p key={sentence}>{markIdentifiers(sentence)}</p>
                ))}
              </ErrorMessage>
            )}
            {notes.map((note) => (
              <p key={note}>{markIdentifiers(note)}</p>
            ))}
            {subjects.length > 1 && <SubjectChoice subjects={subjects} selected={selected} jobs={jobs} />}
          </div>
        </Panel>
        {selected === undefined ? (
          <section>
            <h2 className={page.heading}>Or choose your stack</h2>
            {query.has('stack') && <p className={page.paragraph}>This link names a stack that can’t be checked.</p>}
            <ul className={page.links}>
              {STACK_CHECKS.map(({ id, title, about }) => (
                <li key={id}>
                  <a href={to.check(id)}>{title}</a>
                  <p className={page.muted}>{markIdentifiers(about)}</p>
                </li>
              ))}
            </ul>
          </section>
        ) : (
          <WithWorld stack={selected.stack}>
            <Panel question="What can go wrong?" className={styles.results}>
              <div className={styles.stack}>
                {hasJobs && (
                  <div className={styles.pair}>
                    <TextField
                      label="Usual job time"
                      value={jobTime}
                      placeholder="e.g. 400ms"
                      hint="For one job or record"
                      error={usual.error}
                      onChange={(text) => useFormStore.setState({ jobTime: text })}
                    />
                    <TextField
                      label="Longest job time"
                      value={longestJobTime}
                      placeholder="e.g. 2m"
                      hint="If empty, the usual time"
                      error={longest.error}
                      onChange={(text) => useFormStore.setState({ longestJobTime: text })}
                    />
                  </div>
                )}
                <Results
                  hasUnreadFiles={refusals.length > 0}
                  subject={withFormFields(selected, formFields)}
                  others={others}
                  jobs={jobs}
                  obstacle={isLoading ? 'Reading …' : hasError ? 'Fix the marked fields to see the result.' : undefined}
                />
              </div>
            </Panel>
            <Settings subject={selected} subjects={editable} formFields={formFields} />
          </WithWorld>
        )}
      </div>
    </article>
  );
}

/** The links to the replays need the stack's world. */
function WithWorld({ stack, children }: { readonly stack: Subject['stack']; readonly children: ReactNode }) {
  const module = getWorldModule(STACKS[stack].worlds[0]!);
  return (
    <Lazy name={module.name} module={module}>
      {() => children}
    </Lazy>
  );
}

type SubjectChoiceProps = {
  readonly subjects: readonly Subject[];
  readonly selected: Subject | undefined;
  readonly jobs: JobTimes | undefined;
};

function SubjectChoice({ subjects, selected, jobs }: SubjectChoiceProps) {
  const edits = useFormStore((state) => state.edits);
  return (
    <fieldset className={styles.subjects}>
      <legend>Found in your files</legend>
      {subjects.map((subject) => {
        const key = getSubjectKey(subject);
        const { findings, refusals } = checkSubject(
          withFormFields(subject, getFormFields(subject, getEdits(edits, subject, subjects))),
          jobs,
        );
        return (
          <label key={key}>
            <input
              type="radio"
              name="subject"
              checked={subject === selected}
              onChange={() => useFormStore.setState({ selection: toSubjectRef(subject, subjects) })}
            />
            <span>
              <strong>{subject.name}</strong>:{' '}
              {subject.server ? 'not judged' : formatCounted(findings.length, 'finding')}
              {refusals.length > 0 && `, ${refusals.length} skipped`}{' '}
              <small className={styles.hint}>
                {getStackCheck(subject.stack).title}, {formatPlace(subject)}
              </small>
            </span>
          </label>
        );
      })}
    </fieldset>
  );
}
