import { createStore } from 'zustand/vanilla';
import { chooseJob, listJobs, selectStayingJobs } from '#engine/scene/spaceTime/jobPath.ts';
import type { TimeWindow } from '#engine/scene/spaceTime/timeWindow.ts';
import { getFaultTones, type TraceSegment } from '#engine/scene/spaceTime/traceSegment.ts';

type JobFocusState = {
  /** False while the user wants to see all jobs alike. */
  readonly isOn: boolean;
  /** Undefined if no job is in view. */
  readonly jobId: number | undefined;
};

/** Holds the job whose path is in front. A job that the user has picked is in front whenever it is in view. */
export function createJobFocus(selectedId: number | undefined, onUserChange: () => void) {
  const store = createStore<JobFocusState>(() => ({ isOn: true, jobId: undefined }));
  let pickedId = selectedId;
  let visibleIds: readonly number[] = [];
  return {
    store,
    update(segments: readonly TraceSegment[], window: TimeWindow, isPlaying = false): void {
      const jobs = listJobs(segments, window);
      visibleIds = jobs.map(({ jobId }) => jobId).sort((a, b) => a - b);
      const candidates = isPlaying ? selectStayingJobs(jobs, window) : jobs;
      const jobId =
        visibleIds.find((id) => id === pickedId) ??
        candidates.find((job) => job.jobId === store.getState().jobId)?.jobId ??
        chooseJob(candidates, [...getFaultTones(segments, window).keys()]);
      store.setState({ jobId });
    },
    /** Picks the next or previous job in view, wrapping around. */
    step(direction: 1 | -1): void {
      const { jobId } = store.getState();
      if (jobId === undefined) return;
      pickedId = visibleIds.at((visibleIds.indexOf(jobId) + direction) % visibleIds.length);
      store.setState({ isOn: true, jobId: pickedId });
      onUserChange();
    },
    toggle(): void {
      store.setState(({ isOn }) => ({ isOn: !isOn }));
      onUserChange();
    },
  };
}

export type JobFocus = ReturnType<typeof createJobFocus>;
