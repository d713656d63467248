set(CC address_list.cc call.cc callback.cc claim.cc debugger.cc fault.cc json_reader.cc media_type.cc nonce_book.cc parameters.cc
       proof.cc signature.cc text.cc verifier.cc)
set(H address_list.h call.h callback.h claim.h credential.h debugger.h fault.h media_type.h nonce_book.h parameters.h proof.h
      signature.h text.h verifier.h)
