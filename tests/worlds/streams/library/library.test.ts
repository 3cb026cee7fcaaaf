import { library } from '#worlds/streams/library/index.ts';
import { testLibrary } from '../../../support/testLibrary.ts';

testLibrary(library);
