/** The addresses of the processes that exist once. */
export const BROKER = 'broker';
export const DEPENDENCY = 'photo-store';
export const RESULT_STORE = 'result-store';
