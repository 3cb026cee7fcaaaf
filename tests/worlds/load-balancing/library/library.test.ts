import { library as distributionLibrary } from '../../../../src/worlds/distribution/library/index.ts';
import { testLibrary } from '../../../support/testLibrary.ts';

testLibrary(distributionLibrary);
