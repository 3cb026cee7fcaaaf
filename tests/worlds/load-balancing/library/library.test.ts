import { library as distributionLibrary } from '#worlds/load-balancing/library/index.ts';
import { testLibrary } from '../../../support/testLibrary.ts';

testLibrary(distributionLibrary);
