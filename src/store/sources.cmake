set(CC open_database.cc order_fold.cc order_reader.cc order_schema.cc order_store.cc provider_fold.cc
       begun_payments.cc)
set(H money_line.h notice.h open_database.h order_fold.h order_reader.h order_schema.h order_store.h reader_pool.h transaction.h provider_fold.h provider_move.h
      begun_payments.h)
