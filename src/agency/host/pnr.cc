#include "agency/host/pnr.h"

#include <algorithm>
#include <iterator>
#include <string_view>
#include <utility>

#include "platform/base/bytes.h"

// Format 1: a byte that says so, then the lists in their order, each with its length before it.

namespace chepiao::host {
namespace {

constexpr auto kFormat = std::uint8_t{1};
constexpr auto kNoDocument = std::uint8_t{0xFF};

template <typename Each, typename Put>
void put_list(byte_writer& out, std::vector<Each> const& list, Put put) {
  out.put(static_cast<std::uint16_t>(list.size()));
  std::ranges::for_each(list, put);
}

template <typename Read>
auto read_list(byte_reader& in, Read read) {
  auto out = std::vector<decltype(read())>{};
  for (auto left = in.get<std::uint16_t>(); left > 0; --left) {
    out.push_back(read());
  }
  return out;
}

void put_person(byte_writer& out, person const& who) {
  out.put_text(who.name);
  out.put(who.type);
  out.put(static_cast<std::uint8_t>(who.on_lap));
  out.put(who.document ? std::to_underlying(*who.document) : kNoDocument);
  out.put_text(who.document_number);
  out.put(who.id);
}

person read_person(byte_reader& in) {
  auto who = person{};
  who.name = in.get_text();
  who.type = in.get<passenger_type>();
  who.on_lap = in.get<std::uint8_t>() != 0;
  if (auto const document = in.get<std::uint8_t>(); document != kNoDocument) {
    who.document = document_type{document};
  }
  who.document_number = in.get_text();
  who.id = in.get<passenger_id>();
  return who;
}

agency::office_no read_office(byte_reader& in) {
  auto out = agency::office_no{};
  std::ranges::generate(out.code, [&] { return in.get<char>(); });
  return out;
}

}  // namespace

pnr_text text_of_some(pnr_text const& all, std::set<std::size_t> const& people) {
  auto out = all;
  out.people.clear();
  for (auto const each : people) {
    out.people.push_back(all.people[each]);
  }
  out.notes.clear();
  for (auto note : all.notes) {
    auto const who = note.person == 0 ? people.end() : people.find(note.person - std::size_t{1});
    if (note.person != 0 && who == people.end()) {
      continue;
    }
    if (note.person != 0) {
      note.person = static_cast<std::uint8_t>(std::distance(people.begin(), who) + 1);
    }
    out.notes.push_back(std::move(note));
  }
  return out;
}

std::vector<std::byte> bytes_of(pnr_text const& text) {
  auto out = byte_writer{};
  auto const put_text = [&](std::string const& each) { out.put_text(each); };
  out.put(kFormat);
  put_list(out, text.people, [&](person const& each) { put_person(out, each); });
  put_list(out, text.contacts, put_text);
  put_list(out, text.notes, [&](service_note const& each) {
    out.put_text(each.text);
    out.put(each.person);
  });
  put_list(out, text.remarks, put_text);
  put_list(out, text.authorised, [&](agency::office_no each) {
    std::ranges::for_each(each.code, [&](char c) { out.put(c); });
  });
  out.put_text(text.fare);
  return out.take();
}

pnr_text text_of_bytes(std::span<std::byte const> bytes) {
  auto in = byte_reader{bytes};
  auto const read_text = [&] { return std::string{in.get_text()}; };
  if (in.get<std::uint8_t>() != kFormat) {
    throw corrupt_bytes{"a PNR of another release"};
  }
  auto out = pnr_text{};
  out.people = read_list(in, [&] { return read_person(in); });
  out.contacts = read_list(in, read_text);
  out.notes = read_list(in, [&] {
    auto note = service_note{.text = read_text()};
    note.person = in.get<std::uint8_t>();
    return note;
  });
  out.remarks = read_list(in, read_text);
  out.authorised = read_list(in, [&] { return read_office(in); });
  out.fare = read_text();
  return out;
}

}  // namespace chepiao::host
