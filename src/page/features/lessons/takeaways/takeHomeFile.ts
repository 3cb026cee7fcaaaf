import { asSentence } from '#engine/simulation/scenarios/validation.ts';
import { collectWork } from '../../work/storedWork.ts';
import { formatWorkFile } from '../../work/workFile.ts';
import { getLessonSteps } from '../lessonSteps.ts';
import { findWorkshop, type TakeawaysSource } from './collect.ts';
import { type Block, type Line, paragraph, section } from './document.ts';
import { toHtml } from './html.ts';
import { selectWorkshopWork } from './workshopWork.ts';

/** The take-home as a page, with the workshop's progress in it. */
export function createTakeHomeFile(
  source: TakeawaysSource,
  blocks: readonly Block[],
  siteUrl: string | undefined,
): { readonly name: string; readonly html: string } {
  const { custom } = source;
  const workshop = custom ? undefined : findWorkshop(source);
  // A plan shares its progress with the whole workshop.
  const whole = (workshop && getLessonSteps(workshop).get()) ?? (custom ?? source).content;
  const work = formatWorkFile(selectWorkshopWork(collectWork(), whole, workshop, custom?.key));
  const site: Line = siteUrl === undefined ? ['any copy of Lockstep'] : [{ title: siteUrl, address: '#/workshops' }];
  const advice: Line = work.ok
    ? [
        `This file also holds ${custom ? 'this lesson, and your progress in it' : 'your progress in this workshop'}. To continue, go to the Workshops page of `,
        ...site,
        ', press “Open my work” and choose this file. You’ll get your work as you saved it, without any edits to this page.',
      ]
    : [`This file doesn’t hold your progress. ${asSentence(work.problem.sentence)}`];
  const page = [...blocks, ...section(2, 'Continue where you left off', [paragraph(...advice)])];
  // Swedish dates are ISO dates, in the local time zone.
  const day = new Date().toLocaleDateString('sv');
  return {
    name: `lockstep-${workshop ? `workshop-${workshop.number}` : 'lesson'}-${day}.html`,
    html: toHtml(page, { title: source.title, siteUrl, work: work.ok ? work.value : undefined }),
  };
}
