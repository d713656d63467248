#include <zip.h>

#include <algorithm>
#include <array>
#include <cstdint>
#include <memory>

#include "retail/payment/alipay_text.h"
#include "retail/payment/bill_text.h"
#include "retail/payment/chinese.h"
#include "retail/payment/platform_refund.h"

namespace chepiao::payment {
namespace {

constexpr auto kFilesMax = zip_int64_t{16};
constexpr auto kUnpackedMax = zip_uint64_t{256} << 20U;

// Columns of 业务明细, from 0.
constexpr auto kTradeNo = std::size_t{0};
constexpr auto kOurNo = std::size_t{1};
constexpr auto kType = std::size_t{2};
constexpr auto kGoodsName = std::size_t{3};
constexpr auto kAmount = std::size_t{11};
constexpr auto kRefundNo = std::size_t{21};
constexpr auto kColumns = std::size_t{25};

// In GBK, as the bill is. Its second bytes are never commas or line ends: nothing needs decoding.
constexpr auto kPaid = std::string_view{"\xBD\xBB\xD2\xD7"};      // 交易
constexpr auto kRefunded = std::string_view{"\xCD\xCB\xBF\xEE"};  // 退款

std::optional<bill_line> line_in(std::vector<std::string_view> const& cells) {
  auto const payment = parse_payment_id(cells[kOurNo]);
  auto text = cells[kAmount];
  text.remove_prefix(text.starts_with('-') ? 1 : 0);
  auto const amount = from_yuan(text);
  auto const is_refund = cells[kType] == kRefunded;
  if (!payment || !amount || (!is_refund && cells[kType] != kPaid)) {
    return std::nullopt;
  }
  auto out = bill_line{.payment = *payment,
                       .payout = is_refund ? payout_number(cells[kRefundNo], *payment) : 0,
                       .amount = *amount,
                       .money = kYuan,
                       .reference = std::string{cells[kTradeNo]},
                       .booking = booking_in_subject(cells[kGoodsName], *payment)};
  if (out.payout == kForeign) {
    out.reversal = platform_refund(*payment, cells[kTradeNo], cells[kRefundNo], *amount);
  }
  return out;
}

std::optional<std::string> unpacked(zip_t* archive, zip_uint64_t index, zip_uint64_t left) {
  auto about = zip_stat_t{};
  auto const file = std::unique_ptr<zip_file_t, decltype(&zip_fclose)>{
      zip_fopen_index(archive, index, 0), zip_fclose};
  if (!file || zip_stat_index(archive, index, 0, &about) != 0 ||
      (about.valid & ZIP_STAT_SIZE) == 0 || about.size > left) {
    return std::nullopt;
  }
  auto out = std::string(about.size, '\0');
  auto const got = zip_fread(file.get(), out.data(), out.size());
  return got == static_cast<zip_int64_t>(out.size()) ? std::optional{std::move(out)} : std::nullopt;
}

}  // namespace

std::optional<std::vector<bill_line>> alipay_bill_lines(std::string_view csv) {
  auto out = std::vector<bill_line>{};
  for_each_line(csv, [&](std::string_view line) {
    auto const cells = cells_of(line, "\t ");
    if (cells.size() == kColumns && !line.starts_with('#')) {
      if (auto found = line_in(cells)) {
        out.push_back(*std::move(found));
      }
    }
  });
  return out;
}

std::optional<std::vector<bill_line>> alipay_bill(std::string_view bytes) {
  auto failed = zip_error_t{};
  auto* const source = zip_source_buffer_create(bytes.data(), bytes.size(), 0, &failed);
  auto const archive = std::unique_ptr<zip_t, decltype(&zip_discard)>{
      source == nullptr ? nullptr : zip_open_from_source(source, ZIP_RDONLY, &failed), zip_discard};
  if (!archive) {
    zip_source_free(source);  // an archive that opens owns it
    return std::nullopt;
  }
  auto const files = zip_get_num_entries(archive.get(), 0);
  if (files < 1 || files > kFilesMax) {
    return std::nullopt;
  }
  auto out = std::vector<bill_line>{};
  auto left = kUnpackedMax;
  for (auto i = zip_uint64_t{0}; i < static_cast<zip_uint64_t>(files); ++i) {
    auto const text = unpacked(archive.get(), i, left);
    auto lines = text ? alipay_bill_lines(*text) : std::nullopt;
    if (!lines) {
      return std::nullopt;
    }
    left -= text->size();
    std::ranges::move(*lines, std::back_inserter(out));
  }
  return out;
}

}  // namespace chepiao::payment
