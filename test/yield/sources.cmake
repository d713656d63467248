set(CC best_sale_test.cc bid_price_solver_test.cc quota_book_test.cc)
