#include "retail/payment/wechat_bill.h"

#include <cstddef>
#include <optional>

#include <fmt/format.h>

#include "platform/crypto/legacy_hash.h"
#include "platform/text/byte_view.h"
#include "platform/text/hex.h"
#include "retail/payment/bill_text.h"
#include "retail/payment/chinese.h"
#include "retail/payment/platform_refund.h"
#include "retail/payment/troubles.h"
#include "retail/payment/wechat_refunds.h"

namespace chepiao::payment {
namespace {

// Columns, from 0. Each cell begins with a '`'.
enum column : std::size_t {
  kTransaction = 5,
  kOutTradeNo = 6,
  kTradeState = 9,
  kCurrency = 11,
  kRefundId = 14,
  kOutRefundNo = 15,
  kRefundStatus = 19,
  kDescription = 20,  // 商品名称
  kOrderAmount = 24,  // 订单金额
  kRefundAsked = 25,  // 申请退款金额
  kAllColumns = 27,
};

std::optional<wechat_bill_line> row_in(std::vector<std::string_view> const& cells) {
  auto const payment = parse_payment_id(cells[kOutTradeNo]);
  auto const is_refund = cells[kTradeState] == "REFUND";
  auto const amount = from_yuan(cells[is_refund ? kRefundAsked : kOrderAmount]);
  auto const money = currency_of(cells[kCurrency]);
  if (!payment || !amount || !money || (!is_refund && cells[kTradeState] != "SUCCESS")) {
    return std::nullopt;
  }
  auto const number = cells[kOutRefundNo];
  auto const payout = is_refund ? payout_number(first_wechat_refund_number(number), *payment) : 0;
  auto const reversal =
      payout == kForeign
          ? std::optional{platform_refund(*payment, cells[kTransaction], cells[kRefundId], *amount)}
          : std::nullopt;
  return wechat_bill_line{
      bill_line{.payment = *payment,
                .payout = payout,
                .amount = *amount,
                .money = *money,
                .reference = std::string{cells[is_refund ? kRefundId : kTransaction]},
                .booking = booking_in_subject(cells[kDescription], *payment),
                .reversal = reversal},
      is_refund && cells[kRefundStatus] != "SUCCESS" ? std::string{number} : ""};
}

}  // namespace

std::vector<wechat_bill_line> wechat_bill_lines(std::string_view csv) {
  auto out = std::vector<wechat_bill_line>{};
  for_each_line(csv, [&](std::string_view line) {
    auto const cells = cells_of(line, "`");
    if (cells.size() == kAllColumns) {
      if (auto found = row_in(cells)) {
        out.push_back(*std::move(found));
      }
    }
  });
  return out;
}

std::string sha1_hex(std::string_view text) {
  return to_hex(sha1_of(bytes_of(text)));
}

}  // namespace chepiao::payment
