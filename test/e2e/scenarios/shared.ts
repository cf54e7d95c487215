/** The scripts of `test/scenarios`, as end-to-end scenarios. */
import * as failedRequests from '../../scenarios/failed-requests.ts';
import * as inFlight from '../../scenarios/in-flight.ts';
import * as modes from '../../scenarios/observe-and-suspend.ts';
import * as restarts from '../../scenarios/restarts.ts';
import * as scaleDowns from '../../scenarios/scale-downs.ts';
import { onTestBed } from '../harness/test-bed-backend.ts';

export const ungracefulScaleDown = onTestBed(scaleDowns.ungracefulScaleDown);
export const gracefulLeave = onTestBed(scaleDowns.gracefulLeave);
export const leaderGoes = onTestBed(scaleDowns.leaderGoes);
export const inRangePods = onTestBed(restarts.inRangePods);
export const rollingRestart = onTestBed(restarts.rollingRestart);
export const quorumLost = onTestBed(scaleDowns.quorumLost);
export const thereAndBack = onTestBed(scaleDowns.thereAndBack);
export const backInFlightUndone = onTestBed(inFlight.backInFlightUndone);
export const backInFlightRemoved = onTestBed(inFlight.backInFlightRemoved);
export const backInFlightTooEarly = onTestBed(inFlight.backInFlightTooEarly);
export const survivorDown = onTestBed(scaleDowns.survivorDown);
export const twoSets = onTestBed(scaleDowns.twoSets);
export const errorAfterSuccess = onTestBed(failedRequests.errorAfterSuccess);
export const hangs = onTestBed(failedRequests.hangs);
export const observeAndSuspend = onTestBed(modes.observeAndSuspend);
export const leftover = onTestBed(failedRequests.leftover);
