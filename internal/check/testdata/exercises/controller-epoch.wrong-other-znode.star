# Feedback: holder.created

load("fenced.star", "acquire", "release")       # the administrator cannot force an election
