/** Selects the answers of the open bet, unless a drawer or *Why?* hides them. */
export const ANSWER_BUTTONS = '[data-panel-content]:not([hidden]) [data-answers] > button';
