# Define acquire(my) and release(my) below.
