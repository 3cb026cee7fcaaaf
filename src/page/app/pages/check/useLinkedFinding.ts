import { useLayoutEffect } from 'react';
import { readLinkedFinding } from '#tools/config-check/linkedFinding.ts';
import { STACK_CHECKS } from '#tools/config-check/stacks.ts';
import { useReplayOrigin } from '../../../state/replayOrigin.ts';
import { showLinkedSettings } from './formStore.ts';
import { writeJobTime } from './jobTime.ts';

/** Fills the form from the replay that the user comes from, if that replay was opened by a link. */
export function useLinkedFinding(): void {
  useLayoutEffect(() => {
    const { linked } = useReplayOrigin.getState();
    if (linked === undefined) return;
    const finding = readLinkedFinding(linked, STACK_CHECKS);
    useReplayOrigin.setState({ linked: undefined, returnsTo: finding?.id });
    if (finding === undefined) return;
    const { subject, jobs } = finding;
    showLinkedSettings({
      linkedSubject: subject,
      jobTime: jobs ? writeJobTime(jobs.usualMs) : '',
      longestJobTime: jobs && jobs.longestMs > jobs.usualMs ? writeJobTime(jobs.longestMs) : '',
    });
  }, []);
}
