import type { Answers, Question } from '../protocol.ts';
import { languageService } from './languageService.ts';

type Request = Question & { readonly id: number; readonly kind: keyof Answers };

addEventListener('message', ({ data }: MessageEvent<Request>) => {
  try {
    postMessage({ id: data.id, answer: languageService[data.kind](data) });
  } catch {
    // Half-written code can upset the checker. The next question may work again.
    postMessage({ id: data.id, answer: undefined });
  }
});
