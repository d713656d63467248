// The first date format in a process lists all locales, which blocks a phone for about 60 ms. The page shares this worker's list.
Intl.DateTimeFormat.supportedLocalesOf('en')
self.close()
