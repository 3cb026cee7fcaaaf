import { type ComponentType, createContext, type ReactNode, useContext } from 'react';
import type { AnswerOption, Scenario } from '#engine/simulation/scenarios/types.ts';
import type { GradedTestCase } from '#runs/grader/gradeVersion.ts';
import type { StressTestProgress } from '#runs/grader/messages.ts';
import type { Poll, SubmittedProgram } from '#runs/live-protocol/messages.ts';
import type { Session } from '#runs/playback/session.ts';

type LiveSessionBase = {
  /** Connects a run to the live session and drives its playback. Returns a function that detaches it. */
  readonly attach: (session: Session) => () => void;
  /** The URL at which participants reach this page. The presenter's own URL is usually `localhost`. */
  readonly getBaseUrl: () => string;
  /** For the top bar: the number of participants, or the button that resumes following. */
  readonly Badge: ComponentType;
};

export type PresenterSession = LiveSessionBase & {
  readonly role: 'presenter';
  /** Says who answers for a server in a run where people vote, such as “Server 4 is asked: Otter decides.” */
  readonly describeVoters: (server: string) => string | undefined;
  /** Lists who answers for each server in a run where people vote. */
  readonly Voters: ComponentType;
  /** Replaces a question's answer buttons with the participants' bets. */
  readonly Bets: ComponentType<{ readonly answers: readonly AnswerOption[] }>;
  /** How many participants have met the step's goal. */
  readonly GoalCount: ComponentType;
  /** How many participants have solved a dare, whose `id` is `preset/dare`. */
  readonly DareCount: ComponentType<{ readonly id: string }>;
  /** How many participants have passed each of the `reached` levels of a program, and a way to show their code. */
  readonly LevelCounts: ComponentType<{ readonly programId: string; readonly reached: readonly string[] }>;
  /** How many participants have voted on the step's choice. */
  readonly VoteCount: ComponentType;
  /** Replaces a lesson's text field with the participants' sentences that the presenter has chosen to show. */
  readonly Sentences: ComponentType<{ readonly field: string; readonly hasCount?: boolean }>;
  /** What participants last did to the run. */
  readonly RecentActions: ComponentType;
};

export type ParticipantSession = LiveSessionBase & {
  readonly role: 'participant';
  /** The live session's name. Each new workshop has another. */
  readonly workshop: string;
  readonly placeBet: (scenario: Scenario, answerIndex: number) => void;
  /** Votes for an option, or reports a goal as met. It counts only while the presenter has that poll open. */
  readonly answerPoll: (poll: Poll, answerIndex: number) => void;
  /** Reports a finished round of a game. The best score counts. */
  readonly reportScore: (roundKey: string, seconds: number) => void;
  /** Reports a value that the participant has tried at a goal. It counts only while the presenter has that goal open. */
  readonly reportTry: (goal: Poll, actionId: string, value: number) => void;
  /** Reports the tries so far in a shift of *On call*. Only the first play counts. */
  readonly reportShift: (shiftKey: string, tries: readonly (readonly string[])[]) => void;
  /** Stops following until the presenter goes to another step. */
  readonly stepAside: () => void;
  /** Stops following until `startFollowing`, even across a reload. */
  readonly keepPlace: () => void;
  readonly startFollowing: () => void;
  /** Reports how the participant's rule did in the test cases of an exercise. */
  readonly reportChecks: (exerciseId: string, testCases: readonly GradedTestCase[]) => void;
  /** Reports how the same rule did in many random runs. */
  readonly reportAttack: (exerciseId: string, result: StressTestProgress) => void;
  /** Reports the participant's own code, once it runs, and the levels that it passes. */
  readonly reportProgram: (program: SubmittedProgram) => void;
  /** The latest report from any of this browser's tabs. */
  readonly findSentProgram: (programId: string) => SubmittedProgram | undefined;
  /** Stands in for `FollowingBar` beside a program. With `programId`, it says where the participant's code goes. */
  readonly ProgramBar: ComponentType<{ readonly programId: string | undefined }>;
  /** Replaces the transport while the participant is following. */
  readonly FollowingBar: ComponentType<{ readonly children?: ReactNode }>;
  /** The vote card, while the participant's server is asked for its vote. */
  readonly Vote: ComponentType;
  /** Makes sending a text field to the presenter the step's task. */
  readonly SendTask: ComponentType<{ readonly field: string; readonly text: string }>;
};

/** What a live session adds to the page. The components are passed in, so that a static site never loads their code. */
export type PageLiveSession = PresenterSession | ParticipantSession;

/** Provided only where a live server serves the page. The value never changes. */
export const LiveSessionContext = createContext<PageLiveSession | undefined>(undefined);

export const useLiveSession = (): PageLiveSession | undefined => useContext(LiveSessionContext);

export function usePresenter(): PresenterSession | undefined {
  const live = useLiveSession();
  return live?.role === 'presenter' ? live : undefined;
}

export function useParticipant(): ParticipantSession | undefined {
  const live = useLiveSession();
  return live?.role === 'participant' ? live : undefined;
}

export type FollowingStatus = {
  /** The presenter controls the run on this page. */
  readonly isFollowing: boolean;
  /** Actions on the stage take effect, either locally or on the presenter's run. */
  readonly canAct: boolean;
  /** For a participant: the index of the answer that they have sent to the room. */
  readonly getRoomBet?: (scenario: Scenario) => number | undefined;
  readonly getPollAnswer?: (poll: Poll) => number | undefined;
  /** For a participant: the key of the poll that takes answers now. */
  readonly openPollKey?: string | undefined;
};

export const NOT_FOLLOWING: FollowingStatus = { isFollowing: false, canAct: true };

export const FollowingContext = createContext(NOT_FOLLOWING);

export const useFollowing = (): FollowingStatus => useContext(FollowingContext);

/** The section of *For trainers* about phones that can't join. */
export const JOIN_HELP_SECTION = 'joining';
export const JOIN_HELP_HREF = `#/trainers?section=${JOIN_HELP_SECTION}`;
