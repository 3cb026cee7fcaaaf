import { useStore } from 'zustand';
import { asSentence } from '#engine/simulation/scenarios/validation.ts';
import { to } from '../../state/route.ts';
import { ErrorMessage, LinkButton } from '../../ui/index.ts';
import styles from './Links.module.css';
import { getLanguage } from './language.ts';
import type { ProgramStore } from './programStore.ts';

/** Stands in for the picture while a link has no recording to play, or a work file's code hasn't run. */
export function LinkNotice({ store }: { readonly store: ProgramStore }) {
  const { ranCode, link, linkProblem, isFromWorkFile } = useStore(store);
  const isCSharp = useStore(store, getLanguage) === 'csharp';
  const { program } = store;
  if (isFromWorkFile)
    return (
      <p className={styles.notice}>This code comes from a work file. Nothing runs until you press “Run this code”.</p>
    );
  if (link === undefined || ranCode !== undefined) return null;
  const isReplaying = link.scenario.rule !== undefined && linkProblem === undefined;
  if (isReplaying) return null;
  return (
    <div className={styles.notice}>
      {linkProblem && <ErrorMessage title="This link’s run can’t be shown">{asSentence(linkProblem)}</ErrorMessage>}
      <p>
        {isCSharp
          ? 'This C# code comes from a link, but a browser can’t run it. Press “How to run it” to get the command for your computer.'
          : 'This code comes from a link. Nothing runs until you press “Run this code”.'}
      </p>
      <p>
        <a href={to.build(program.id)}>Your own {program.id}</a> isn’t affected.
      </p>
    </div>
  );
}

/** For a link of which not even the code can be read. */
export function UnreadableLink({ programId, sentence }: { readonly programId: string; readonly sentence: string }) {
  return (
    <div className={styles.notice}>
      <h1>This link can’t be opened</h1>
      <p role="alert">{asSentence(sentence)}</p>
      <LinkButton kind="primary" href={to.build(programId)}>
        Open your own {programId}
      </LinkButton>
    </div>
  );
}
