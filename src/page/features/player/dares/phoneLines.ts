/** A met step first shows as `done`. Then the strip moves `on` to the next step, and only then does the news go. */
export type StepNews = 'done' | 'on';

export type PhoneMoment = {
  readonly isSolved: boolean;
  readonly hasActed: boolean;
  readonly news: StepNews | undefined;
  /** The dare's card is open, with the step and its need. */
  readonly hasCard: boolean;
  /** *Why?* or another card has taken the place of the strip and of the status line. */
  readonly isCovered: boolean;
  /** The caption's place has a tool's instruction, which stands still. */
  readonly hasInstruction: boolean;
  /** The run is paused, and the user has stepped or gone back in time to look at it. */
  readonly isReviewing: boolean;
};

export type PhoneLines = {
  /** The step that the strip names. */
  readonly step: 'current' | 'met';
  /** What stands below the strip. A caption that gives way is still spoken. */
  readonly below: 'caption' | 'prompt' | 'need' | 'news' | 'nothing';
};

/**
 * What a phone shows above its picture. At most two sentences may change by themselves at one moment, and the status line
 * is one. So the need and the caption share a row, and that row stands still whenever the strip moves to the next step.
 */
export function choosePhoneLines(moment: PhoneMoment): PhoneLines {
  const { isSolved, hasActed, news, hasCard, isCovered, hasInstruction, isReviewing } = moment;
  if (isSolved || hasInstruction) return { step: 'current', below: 'caption' };
  if (hasCard) return { step: 'current', below: isReviewing ? 'caption' : 'nothing' };
  if (news !== undefined) return { step: news === 'done' ? 'met' : 'current', below: 'news' };
  if (isCovered || isReviewing) return { step: 'current', below: 'caption' };
  return { step: 'current', below: hasActed ? 'need' : 'prompt' };
}
