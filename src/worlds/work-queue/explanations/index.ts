import { captionRules } from './captions/index.ts';
import { fixTexts } from './failures/fixTexts.ts';
import { failures } from './failures/index.ts';
import { describeScriptedChange } from './failures/logEvidence.ts';
import { procedures } from './failures/procedures.ts';
import { reasons } from './why/index.ts';

const commandPhrases = {
  outage: ['the outage', 'the photo store went down'],
  recover: ['ending the outage', 'the photo store came back'],
} as const;

export const explanations = {
  commandPhrases,
  captionRules,
  failures,
  fixTexts,
  procedures,
  reasons,
  describeScriptedChange,
};
