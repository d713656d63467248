set(CC best_sale.cc bid_price_solver.cc quota_book.cc quota_policies.cc quota_reader.cc)
set(H best_sale.h bid_price_solver.h quota_book.h quota_policies.h quota_reader.h)
