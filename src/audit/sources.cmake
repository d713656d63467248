set(CC audit.cc findings.cc key_check.cc order_check.cc seat_check.cc hall_check.cc money_check.cc fairness.cc admission_use.cc)
set(H audit.h findings.h hall_check.h key_check.h money_check.h order_check.h seat_check.h fairness.h)
