"""Like optimist.py, but outlasts every default burst. Expected exit status: 0, or 1 with --lost-request 15."""
from optimist import *


class Stubborn(Wrapper):
    retries = 13


serve(Stubborn)
