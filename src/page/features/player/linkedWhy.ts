import type { WhySubject } from '#engine/narration/why.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import { isProgramRun } from '#engine/simulation/programs/protocol.ts';
import { isAddress } from '#engine/simulation/scenarios/addresses.ts';
import { MS_PATTERN } from '#engine/simulation/scenarios/linkFormat.ts';
import { afterSeek, type Session } from '#runs/playback/session.ts';
import { getPlayground } from '../../state/worldModules.ts';
import { ask } from '../session/askWhy.ts';
import { getSelectedSession } from '../session/sides.ts';
import { keepCaseQuestions } from '../why/caseQuestion.ts';
import { askAboutScore } from './readout/askAboutScore.ts';
import { askAboutStatus } from './readout/askAboutStatus.ts';
import { readStatus } from './readout/status.ts';

const UNKNOWN_QUESTION = 'This link names a “Why?” question that this run doesn’t have.';

/** Asks the question in a link's `why` key (`formatWhyLink`) at its moment, and then returns to the link's playhead. */
export function showLinkedWhy(first: Session, text: string): void {
  const { scenario, viewMicros, pause, seek } = first.getState();
  const [topic = '', timesText = ''] = text.split('@');
  const timeTexts = timesText.split('~');
  const refuse = () => first.setState({ notice: UNKNOWN_QUESTION });
  if (isProgramRun(scenario) || !timeTexts.every((time) => MS_PATTERN.test(time))) return refuse();
  const times = timeTexts.map((time) => msToMicros(Math.min(Number(time), scenario.untilMs)));
  const [askedMicros = 0, knownMicros = askedMicros, atMicros = askedMicros] = times;
  const hasMoved = askedMicros !== viewMicros;
  if (first.getState().playing) pause();
  if (hasMoved) seek(askedMicros);
  afterSeek(first, () => {
    const side = getSelectedSession(first);
    afterSeek(side, () => {
      // The user may have gone elsewhere during a long seek.
      if (first.getState().scenario !== scenario || first.getState().viewMicros !== askedMicros) return;
      if (!askAboutTopic(side, topic, atMicros, knownMicros)) refuse();
      if (hasMoved) seek(viewMicros);
    });
  });
}

/** Returns false if the run has no such topic. */
function askAboutTopic(side: Session, topic: string, atMicros: Micros, knownMicros: Micros): boolean {
  const { isPlayground, scenario } = side.getState();
  const [kind = '', ...details] = topic.split(';');
  if (kind === 'status' && !isPlayground) return askAboutStatus(side, readStatus(side, false));
  if (kind === 'status' || kind === 'meter') {
    const outcome = getPlayground(scenario).outcomes.find(({ id }) => id === details[0]);
    if (!isPlayground || (kind === 'meter' && outcome === undefined)) return false;
    askAboutScore(side, outcome);
    return true;
  }
  const about = parseSubject(kind, details, side);
  if (about && isPlayground) keepCaseQuestions(side, getPlayground(scenario), about);
  if (about) ask(side, about, atMicros, knownMicros, { standsForRun: details.length > 1 && details.at(-1) === 'run' });
  return about !== undefined;
}

function parseSubject(kind: string, [id = '', harmId]: readonly string[], side: Session): WhySubject | undefined {
  const { world, frame } = side.getState();
  switch (kind) {
    case 'job':
    case 'entry':
      return /^\d{1,10}$/.test(id) ? { kind, id: Number(id) } : undefined;
    case 'address':
      return isAddress(world, id) ? { kind, id } : undefined;
    case 'promise':
      return frame.invariants.some((invariant) => invariant.id === id) ? { kind, id } : undefined;
    case 'noLeader':
      return { kind };
    case 'run':
      return { kind, ...(id && { entryKind: id }), ...(harmId && { harmId }) };
    default:
      return undefined;
  }
}
