/** The cause and the remedy of a missed deadline. It has no measured figure, which would change the status in every poll. */
export const operatorShortOfCpu =
  'the operator was short of CPU. Raise resources.requests.cpu in its Helm values or Deployment, and raise or remove ' +
  'resources.limits.cpu';
