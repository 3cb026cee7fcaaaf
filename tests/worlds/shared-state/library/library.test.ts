import { library } from '#worlds/shared-state/library/index.ts';
import { testLibrary } from '../../../support/testLibrary.ts';

testLibrary(library);
