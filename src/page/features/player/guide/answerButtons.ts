/** Selects the answers of the open bet, unless Details or *Why?* hides them. */
export const ANSWER_BUTTONS = '[data-panel-content]:not([hidden]) [data-answers] > button';
