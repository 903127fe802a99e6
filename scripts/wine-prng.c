// bcryptprimitives.dll, which Rust's standard library needs for random numbers and Wine 8 lacks.
#include <stddef.h>

// RtlGenRandom of advapi32.dll.
unsigned char SystemFunction036(void *buffer, unsigned long length);

int ProcessPrng(void *buffer, size_t length) { return SystemFunction036(buffer, length); }
