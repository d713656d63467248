#pragma once

#include <algorithm>
#include <array>
#include <bitset>
#include <concepts>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <type_traits>
#include <utility>
#include <vector>

#include "agency/dispatch/book.h"
#include "agency/dispatch/task_row.h"
#include "agency/dispatch/terminal_table.h"
#include "platform/base/bytes.h"

// What of the rows is saved, said once for writing and for reading: fields(file, row) passes each
// field to the file in turn. Times at which terminals were heard, and what follows from them, are
// left out.

namespace chepiao::agency {

constexpr auto kSnapshotFormat = std::uint8_t{2};
// The same, followed by what is simple. Written only if something is, so that replaying an older
// journal still gives the very bytes of its snapshots.
constexpr auto kSnapshotFormatWithSimple = std::uint8_t{3};
// The same, followed by the assignments of terminals. Written only if there are any.
constexpr auto kSnapshotFormatWithAssignments = std::uint8_t{4};
// The same, followed by the features of terminals and the needs of tasks. Only if there are any.
constexpr auto kSnapshotFormatWithFeatures = std::uint8_t{5};

class field_writer {
 public:
  explicit field_writer(byte_writer& out) : out_{out} {}

  template <typename T>
    requires std::is_integral_v<T> || std::is_enum_v<T>
  void operator()(T value) {
    out_.put(value);
  }
  void operator()(instant at) { out_.put(at.time_since_epoch().count()); }
  void operator()(seconds time) { out_.put(std::int64_t{time.count()}); }
  template <typename Byte, std::size_t N>
    requires(sizeof(Byte) == 1)
  void operator()(std::array<Byte, N> const& text) {
    out_.put_bytes(std::as_bytes(std::span{text}));
  }
  template <typename T, std::size_t N>
  void operator()(std::array<T, N> const& list) {
    for (auto const& each : list) {
      (*this)(each);
    }
  }
  void operator()(office_no office) { (*this)(office.code); }
  void operator()(locator pnr) { (*this)(pnr.code); }
  template <std::size_t N>
  void operator()(std::bitset<N> const& bits) {
    out_.put(static_cast<std::uint64_t>(bits.to_ullong()));
  }
  template <typename T>
  void operator()(std::optional<T> const& value) {
    out_.put(value.has_value());
    if (value) {
      (*this)(*value);
    }
  }
  template <typename T>
  void operator()(std::vector<T> const& list) {
    out_.put(static_cast<std::uint32_t>(list.size()));
    for (auto const& each : list) {
      (*this)(each);
    }
  }

 private:
  byte_writer& out_;
};

// Throws corrupt_bytes.
class field_reader {
 public:
  explicit field_reader(byte_reader& in) : in_{in} {}

  template <typename T>
    requires std::is_integral_v<T> || std::is_enum_v<T>
  void operator()(T& value) {
    value = in_.get<T>();
  }
  void operator()(bool& value) { value = in_.get<std::uint8_t>() != 0; }
  void operator()(instant& at) { at = instant{milliseconds{in_.get<std::int64_t>()}}; }
  void operator()(seconds& time) { time = seconds{in_.get<std::int64_t>()}; }
  template <typename Byte, std::size_t N>
    requires(sizeof(Byte) == 1)
  void operator()(std::array<Byte, N>& text) {
    std::ranges::copy(in_.get_bytes(N), std::as_writable_bytes(std::span{text}).begin());
  }
  template <typename T, std::size_t N>
  void operator()(std::array<T, N>& list) {
    for (auto& each : list) {
      (*this)(each);
    }
  }
  void operator()(office_no& office) { (*this)(office.code); }
  void operator()(locator& pnr) { (*this)(pnr.code); }
  template <std::size_t N>
  void operator()(std::bitset<N>& bits) {
    bits = std::bitset<N>{in_.get<std::uint64_t>()};
  }
  template <typename T>
  void operator()(std::optional<T>& value) {
    value.reset();
    if (in_.get<std::uint8_t>() != 0) {
      (*this)(value.emplace());
    }
  }
  template <typename T>
  void operator()(std::vector<T>& list) {
    auto const size = in_.get<std::uint32_t>();
    if (size > in_.left()) {
      throw corrupt_bytes{"agency: a list that is longer than the file"};
    }
    list.resize(size);
    for (auto& each : list) {
      (*this)(each);
    }
  }

 private:
  byte_reader& in_;
};

template <typename File, typename Row>
  requires std::same_as<std::remove_const_t<Row>, accept_task>
void fields(File& file, Row& x) {
  file(x.user), file(x.request), file(x.fingerprint), file(x.type);
  file(x.target.offices), file(x.target.terminals), file(x.target.group);
  file(x.for_each), file(x.choose_by), file(x.priority), file(x.share), file(x.pnr);
  file(x.fee), file(x.is_charged_always), file(x.fare_most), file(x.deadline);
  file(x.attempts_max);
}

template <typename File, typename Row>
  requires std::same_as<std::remove_const_t<Row>, task_row>
void fields(File& file, Row& x) {
  file(x.what.task), fields(file, x.what.wish), file(x.what.part_of), file(x.what.parts);
  file(x.state), file(x.where), file(x.mode), file(x.is_to_be_cancelled);
  file(x.terminal), file(x.shunned), file(x.office), file(x.lease);
  file(x.lease_lasts);
  file(x.accepted_at), file(x.since), file(x.taken_at);
  file(x.attempts), file(x.spent), file(x.losses), file(x.checks);
  file(x.held), file(x.captured), file(x.parts_left), file(x.parts_not_done);
  file(x.closed.lease), file(x.closed.said_done);
  file(x.late.count), file(x.late.terminal), file(x.late.lease), file(x.late.says);
}

template <typename File, typename Row>
  requires std::same_as<std::remove_const_t<Row>, terminal_row>
void fields(File& file, Row& x) {
  file(x.id), file(x.terms.office), file(x.terms.group), file(x.terms.types), file(x.terms.slots);
  file(x.terms.queue_max), file(x.terms.weight), file(x.terms.mode);
  file(x.is_online), file(x.given), file(x.done), file(x.failed), file(x.failing), file(x.pace);
}

template <typename File, typename Row>
  requires std::same_as<std::remove_const_t<Row>, book::payment>
void fields(File& file, Row& x) {
  file(x.user), file(x.why), file(x.amount), file(x.task);
}

template <typename File, typename Row>
  requires std::same_as<std::remove_const_t<Row>, funds>
void fields(File& file, Row& x) {
  file(x.cash), file(x.held), file(x.credit);
}

}  // namespace chepiao::agency
