import { type ReactNode, useEffect, useRef } from 'react';
import { useStore } from 'zustand';
import { describeRuleWarnings } from '#runs/grader/programs/ruleWarnings.ts';
import { countRuns, getNoun, type Level } from '#worlds/common/programs/program.ts';
import { saveFile } from '../../state/saveFile.ts';
import { Button, CheckIcon, DownloadIcon, WarningIcon } from '../../ui/index.ts';
import { renderInlineCode } from '../../ui/inlineCode.tsx';
import styles from './CodePanel.module.css';
import { LimitsLink } from './LimitsLink.tsx';
import { ProjectDownload } from './ProjectDownload.tsx';
import type { PageStore } from './pageStore.ts';
import { listRuleWarnings, type ProgramStore } from './programStore.ts';
import { RuleWarnings } from './RuleWarnings.tsx';
import { SearchOffer, type SearchSummary, useSearchSummary } from './search/SearchReport.tsx';

type ResultProps = {
  readonly store: ProgramStore;
  readonly title: string;
  readonly text: string;
  /** It follows the text, or the warnings that take its place. */
  readonly search?: SearchSummary | undefined;
  /** It stands right below the title. */
  readonly next?: ReactNode;
  readonly children?: ReactNode;
};

function Result({ store, title, text, search, next, children }: ResultProps) {
  const warnings = listRuleWarnings(store.program, useStore(store));
  const hasWarnings = warnings.length > 0;
  const isWarned = hasWarnings || search?.hasBug === true || search?.isInconclusive === true;
  const section = useRef<HTMLElement>(null);
  // On a phone, it begins below the fold.
  useEffect(() => void section.current?.scrollIntoView?.({ block: 'nearest' }), []);
  return (
    <section ref={section} className={styles.ending} aria-label="Your result">
      <div role="status" data-warned={isWarned}>
        <i>{isWarned ? <WarningIcon size={24} /> : <CheckIcon size={24} />}</i>
        <h2>{title}</h2>
        <p>
          {hasWarnings && !search?.hasBug ? describeRuleWarnings(warnings) : text} {search?.sentence}
        </p>
      </div>
      {next && <aside>{next}</aside>}
      <RuleWarnings store={store} />
      {children}
    </section>
  );
}

/** Takes the task's place once the code passes the levels up to a milestone. */
export function Milestone({ store, passed }: { readonly store: ProgramStore; readonly passed: readonly Level[] }) {
  return (
    <Result
      store={store}
      title={passed.at(-1)!.milestone!}
      text={`Your code passes the first ${passed.length} of ${store.program.levels.length} levels, in ${countRuns(passed)} runs.`}
    />
  );
}

type EndingProps = { readonly store: PageStore; readonly download: string | undefined };

/** Takes the task's place once the code passes every level. `download` is that code, unless it is a file already. */
export function Ending({ store, download }: EndingProps) {
  const { program } = store;
  const { id, levels, limitations } = program;
  const summary = useSearchSummary(store);
  return (
    <Result
      store={store}
      title={`Your ${getNoun(program)} passes all ${levels.length} levels`}
      text={`It passed every check in ${countRuns(levels)} runs.${summary ? '' : ' Can you find faults that break it?'}`}
      search={summary}
      next={program.search && <SearchOffer store={store} />}
    >
      {/* Beside the search, the list would leave no room for the code. */}
      <details open={program.search === undefined}>
        <summary>What it still doesn’t guarantee</summary>
        <ul>
          {limitations.map((sentence) => (
            <li key={sentence}>{renderInlineCode(sentence)}</li>
          ))}
        </ul>
      </details>

      <footer>
        {download && (
          <Button icon={<DownloadIcon />} onClick={() => saveFile(`${id}.ts`, download, 'application/typescript')}>
            Download {id}.ts
          </Button>
        )}
        <ProjectDownload store={store} />
        <LimitsLink />
      </footer>
    </Result>
  );
}
