import { toFencedBlock } from '#common/utils/markdown.ts';
import { type CheckDetail, describeCheck } from './checks.ts';
import { type FixCode, getFixRecipe } from './fixCode.ts';
import type { Block } from './recipe.ts';
import { TECH_STACK_NAMES, type TechStack } from './techStack.ts';

export const describeMissingCode = (stack: TechStack): string => `We have no code for ${TECH_STACK_NAMES[stack]} here.`;

/** A fix's main blocks with their traps, as Markdown paragraphs. They also read well in a terminal. */
export function formatFixCode(code: FixCode, stack: TechStack, checks: CheckDetail = 'full'): readonly string[] {
  const { main, note } = getFixRecipe(code, stack);
  const paragraphs =
    main.length === 0 ? [describeMissingCode(stack)] : main.flatMap((block) => formatBlock(block, checks));
  return note === undefined ? paragraphs : [...paragraphs, note];
}

const formatBlock = ({ label, check, language, code, note, trap }: Block, checks: CheckDetail): readonly string[] => [
  [`${label}.`, describeCheck(check, checks)].filter(Boolean).join(' '),
  toFencedBlock(code, language),
  ...(note === undefined ? [] : [note]),
  ...(trap === undefined ? [] : [`The trap: ${trap}`]),
];
