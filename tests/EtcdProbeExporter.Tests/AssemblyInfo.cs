using Xunit.v3;

// Some tests wait for a socket or a real timer. With one test for each of two cores, those waits would leave the machine idle.
[assembly: Parallelization(MaxThreads = 4)]
