set(CC order_letters.cc order_news.cc order_words.cc own_channels.cc watch_letter.cc)
set(H order_letters.h order_news.h order_words.h own_channels.h recipient.h watch_letter.h)
