# Right: each acquire pushes the action that undoes it.
load("queue.star", "give_up", lock = "acquire", unlock = "release")

def start(self):
    self.undo = []

def nothing(self):
    pass

def acquire(self):
    if self.undo:
        self.undo.append(nothing)
    else:
        lock(self)
        self.undo.append(unlock)
    return True

def release(self):
    self.undo.pop()(self)
