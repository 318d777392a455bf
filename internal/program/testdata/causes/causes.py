"""Fails to open a client, with the error that the address names."""
import lockstep


class Busy(Exception):
    pass


class Late(TimeoutError):
    pass


def clean_up():
    raise Busy()


def open_lock(address):
    if address == "subclass":
        raise Late()
    try:
        raise TimeoutError()
    except TimeoutError as e:
        if address == "explicit":
            raise Busy() from e
        if address == "implicit":
            raise Busy()
        clean_up()


lockstep.serve(open_lock)
