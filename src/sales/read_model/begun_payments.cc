#include "sales/read_model/begun_payments.h"

#include "platform/db/open_database.h"
#include "platform/db/transaction.h"
#include "sales/read_model/order_schema.h"

namespace chepiao {

begun_payments::begun_payments(std::filesystem::path const& data_folder)
    : db_{open_reader(data_folder / "store.db")},
      find_{db_.prepare("SELECT order_id, amount FROM provider_moves"
                        " WHERE payment = ? AND payout = 0")} {}

std::optional<begun_payment> begun_payments::find(payment_id id) {
  auto const key = key_of_payment(id);
  auto const reset = reset_after{find_};
  if (!find_.bind_blob(1, key).step()) {
    return std::nullopt;
  }
  return begun_payment{.order = order_of(find_.blob(0)), .amount = minor_units{find_.integer(1)}};
}

}  // namespace chepiao
