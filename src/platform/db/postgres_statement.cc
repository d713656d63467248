#include "platform/db/postgres_statement.h"

#include <bit>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <sqlite3.h>

#include "platform/db/postgres_connection.h"
#include "platform/db/postgres_text.h"

namespace chepiao::postgres {
namespace {

constexpr auto kValueBytesMax = std::size_t{1'000'000'000};  // SQLite's limit

struct bound_value {
  std::optional<type_id> type;  // nothing for NULL
  std::string owned;
  std::string_view borrowed;

  std::string_view bytes() const { return borrowed.empty() ? std::string_view{owned} : borrowed; }
};

class postgres_statement final : public sql::statement_backend {
 public:
  postgres_statement(postgres_connection& connection,
                     std::string source,
                     std::shared_ptr<translated_statement const> translated)
      : connection_{connection},
        source_{std::move(source)},
        translated_{std::move(translated)},
        values_(translated_->parameter_count) {}

  void bind_integer(int position, std::int64_t value) override {
    static_assert(std::endian::native == std::endian::little);
    auto const swapped = std::byteswap(value);
    slot(position) = {type_id::int8, {reinterpret_cast<char const*>(&swapped), sizeof swapped}, {}};
  }

  void bind_text(int position, std::string_view text, bool must_copy) override {
    if (must_copy && text.data() == nullptr) {  // as in SQLite
      bind_null(position);
      return;
    }
    auto escaped = escape_text(text);
    check_size(escaped ? escaped->size() : text.size());
    if (escaped) {
      slot(position) = {type_id::text, *std::move(escaped), {}};
      return;
    }
    slot(position) = must_copy ? bound_value{type_id::text, std::string{text}, {}}
                               : bound_value{type_id::text, {}, text};
  }

  void bind_blob(int position, std::span<std::byte const> bytes) override {
    check_size(bytes.size());
    slot(position) = {
        type_id::bytea, {}, {reinterpret_cast<char const*>(bytes.data()), bytes.size()}};
  }

  void bind_null(int position) override { slot(position) = {}; }

  bool step() override {
    if (row_ < 0) {
      rows_ = connection_.run_prepared(source_, *translated_, parameters());
    }
    if (++row_ < rows_.rows()) {
      return true;
    }
    rewind();
    return false;
  }

  void reset() override {
    rewind();
    for (auto& value : values_) {
      value = {};
    }
  }

  std::int64_t integer(int column) const override { return rows_.integer(row_, column); }

  std::string_view text(int column) const override {
    return rows_.bytes(row_, column, formatted_[column]);
  }

  std::span<std::byte const> blob(int column) const override {
    return std::as_bytes(std::span{text(column)});
  }

  bool is_null(int column) const override { return rows_.is_null(row_, column); }

 private:
  [[noreturn]] void fail(int code, std::string_view why) const {
    throw sql::error{code, fmt::format("{}: {}", source_, why)};
  }

  void check_size(std::size_t size) const {
    if (size > kValueBytesMax) {
      fail(SQLITE_TOOBIG, "string or blob too big");
    }
  }

  bound_value& slot(int position) {
    if (position < 1 || std::cmp_greater(position, values_.size())) {
      fail(SQLITE_RANGE, "parameter index out of range");
    }
    return values_[static_cast<std::size_t>(position) - 1];
  }

  wire_parameters parameters() const {
    auto wire = wire_parameters{};
    for (auto const& value : values_) {
      wire.types.push_back(std::to_underlying(value.type.value_or(type_id::text)));
      wire.values.push_back(value.type ? value.bytes().data() : nullptr);
      wire.lengths.push_back(static_cast<int>(value.bytes().size()));
    }
    return wire;
  }

  void rewind() {
    rows_ = {};
    row_ = -1;
  }

  postgres_connection& connection_;
  std::string source_;
  std::shared_ptr<translated_statement const> translated_;
  std::vector<bound_value> values_;
  result rows_;
  int row_ = -1;                                  // before the statement has run
  mutable std::map<int, std::string> formatted_;  // values that were converted, by column
};

}  // namespace

std::unique_ptr<sql::statement_backend> make_statement(
    postgres_connection& connection,
    std::string source,
    std::shared_ptr<translated_statement const> translated) {
  return std::make_unique<postgres_statement>(connection, std::move(source), std::move(translated));
}

}  // namespace chepiao::postgres
