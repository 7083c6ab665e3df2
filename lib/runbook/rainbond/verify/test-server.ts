import { type Architecture, elfProgram } from './elf';

export const testServerPort = 8080;
/** The exit code (ENOTEMPTY) when the data folder contains unexpected files. */
export const notEmptyCode = 39;

/** The code addresses its constants as `data`: the socket address at 0, the file's path at 16, its folder at 26, the response header at 32. */
const dataBytes = 128;

/** Machine code, with the assembly of each line (GNU as; Intel syntax for amd64). */
const code: Record<Architecture, string[]> = {
  amd64: [
    // unless its file exists, the folder must list only . and .. (48 bytes): access, open, getdents64, exit
    '488d3d89ffffff31f6b8150000000f054885c07439', // lea rdi,[rip+data+16]; xor esi,esi; mov eax,21; syscall; test rax,rax; jz serve
    '488d3d7effffffb8020000000f054889c7', // lea rdi,[rip+data+26]; mov eax,2; syscall; mov rdi,rax
    '4881ec001000004889e6ba00100000b8d90000000f054883f8307e0c', // sub rsp,4096; mov rsi,rsp; mov edx,4096; mov eax,217; syscall; cmp rax,48; jle serve
    'bf27000000b83c0000000f05', // mov edi,39; mov eax,60; syscall
    // SIGTERM ends it: process 1 has no default action
    '488d05300100006a0050680000000450', // serve: lea rax,[rip+stop]; push 0; push rax; push 0x4000000; push rax
    'bf0f0000004889e631d241ba08000000b80d0000000f05', // mov edi,15; mov rsi,rsp; xor edx,edx; mov r10d,8; mov eax,13; syscall
    // socket, bind, listen
    'bf02000000be01000000b8290000000f054989c4', // mov edi,2; mov esi,1; mov eax,41; syscall; mov r12,rax
    '4c89e7488d35edfeffffba10000000b8310000000f054889c74885c00f85dc000000', // mov rdi,r12; lea rsi,[rip+data]; mov edx,16; mov eax,49; syscall; mov rdi,rax; test rax,rax; jnz quit
    '4c89e7be40000000b8320000000f054881ec00100000', // mov rdi,r12; mov esi,64; mov eax,50; syscall; sub rsp,4096
    // accept, read the request
    '4c89e731f631d2b82b0000000f054989c5', // next: mov rdi,r12; xor esi,esi; xor edx,edx; mov eax,43; syscall; mov r13,rax
    '4c89ef4889e6ba0010000031c00f054883f8050f8e8b000000', // mov rdi,r13; mov rsi,rsp; mov edx,4096; xor eax,eax; syscall; cmp rax,5; jle done
    '813c2450555420753d', // cmp dword ptr [rsp],0x20545550; jne answer
    // PUT: open the file with O_WRONLY|O_CREAT|O_TRUNC|O_DSYNC, write the path up to the next space, close
    '488d3d95feffffbe41120000baa4010000b8020000000f054889c7', // lea rdi,[rip+data+16]; mov esi,0x1241; mov edx,0644; mov eax,2; syscall; mov rdi,rax
    '488d74240531d2', // lea rsi,[rsp+5]; xor edx,edx
    '803c16207607ffc283fa4072f3', // scan: cmp byte ptr [rsi+rdx],32; jbe store; inc edx; cmp edx,64; jb scan
    'b8010000000f05b8030000000f05', // store: mov eax,1; syscall; mov eax,3; syscall
    // write the header, open the file, sendfile, close
    '4c89ef488d3565feffffba2d000000b8010000000f05', // answer: mov rdi,r13; lea rsi,[rip+data+32]; mov edx,45; mov eax,1; syscall
    '488d3d42feffff31f6b8020000000f054889c6', // lea rdi,[rip+data+16]; xor esi,esi; mov eax,2; syscall; mov rsi,rax
    '4c89ef31d241ba40000000b8280000000f054889f7b8030000000f05', // mov rdi,r13; xor edx,edx; mov r10d,64; mov eax,40; syscall; mov rdi,rsi; mov eax,3; syscall
    // close the connection
    '4c89efb8030000000f05e93cffffff', // done: mov rdi,r13; mov eax,3; syscall; jmp next
    // exit
    '31ff', // stop: xor edi,edi
    'b83c0000000f05', // quit: mov eax,60; syscall
  ],
  arm64: [
    // unless its file exists, the folder must list only . and .. (48 bytes): access, open, getdents64, exit
    '600c809261fcff10020080d2080680d2010000d4e00100b4', // mov x0,-100; adr x1,data+16; mov x2,0; mov x8,48; svc 0; cbz x0,serve
    '600c8092e1fbff50080780d2010000d4', // mov x0,-100; adr x1,data+26; mov x8,56; svc 0
    'ff0740d1e1030091020082d2a80780d2010000d41fc000f18d000054', // sub sp,sp,4096; mov x1,sp; mov x2,4096; mov x8,61; svc 0; cmp x0,48; b.le serve
    'e00480d2a80b80d2010000d4', // mov x0,39; mov x8,93; svc 0
    // SIGTERM ends it: process 1 has no default action
    '600a0010ff7fbfa9e07fbfa9', // serve: adr x0,stop; stp xzr,xzr,[sp,#-16]!; stp x0,xzr,[sp,#-16]!
    'e00180d2e1030091020080d2030180d2c81080d2010000d4', // mov x0,15; mov x1,sp; mov x2,0; mov x3,8; mov x8,134; svc 0
    // socket, bind, listen
    '400080d2210080d2c81880d2010000d4f30300aa', // mov x0,2; mov x1,1; mov x8,198; svc 0; mov x19,x0
    'c1f7ff10020280d2081980d2010000d4400800b5', // adr x1,data; mov x2,16; mov x8,200; svc 0; cbnz x0,quit
    'e00313aa010880d2281980d2010000d4ff0740d1', // mov x0,x19; mov x1,64; mov x8,201; svc 0; sub sp,sp,4096
    // accept, read the request
    'e00313aa010080d2020080d2481980d2010000d4f40300aa', // next: mov x0,x19; mov x1,0; mov x2,0; mov x8,202; svc 0; mov x20,x0
    'e1030091020082d2e80780d2010000d41f1400f18d050054', // mov x1,sp; mov x2,4096; mov x8,63; svc 0; cmp x0,5; b.le done
    'e00340b901aa8a52810aa4721f00016ba1020054', // ldr w0,[sp]; mov w1,0x5550; movk w1,0x2054,lsl 16; cmp w0,w1; b.ne answer
    // PUT: open the file with O_WRONLY|O_CREAT|O_TRUNC|O_DSYNC, write the path up to the next space, close
    '600c8092c1f4ff10224882d2833480d2080780d2010000d4f50300aa', // mov x0,-100; adr x1,data+16; mov x2,0x1241; mov x3,0644; mov x8,56; svc 0; mov x21,x0
    'e1170091020080d2', // add x1,sp,5; mov x2,0
    '236862387f80007189000054420400915f0001f163ffff54', // scan: ldrb w3,[x1,x2]; cmp w3,32; b.ls store; add x2,x2,1; cmp x2,64; b.lo scan
    '080880d2010000d4e00315aa280780d2010000d4', // store: mov x8,64; svc 0; mov x0,x21; mov x8,57; svc 0
    // write the header, open the file, sendfile, close
    'e00314aac1f2ff10a20580d2080880d2010000d4', // answer: mov x0,x20; adr x1,data+32; mov x2,45; mov x8,64; svc 0
    '600c8092a1f1ff10020080d2080780d2010000d4e10300aa', // mov x0,-100; adr x1,data+16; mov x2,0; mov x8,56; svc 0; mov x1,x0
    'e00314aa030880d2e80880d2010000d4e00301aa280780d2010000d4', // mov x0,x20; mov x3,64; mov x8,71; svc 0; mov x0,x1; mov x8,57; svc 0
    // close the connection
    'e00314aa280780d2010000d4c6ffff17', // done: mov x0,x20; mov x8,57; svc 0; b next
    // exit
    '000080d2', // stop: mov x0,0
    'a80b80d2010000d4', // quit: mov x8,93; svc 0
  ],
};

/**
 * Builds the test application, an HTTP server smaller than 1 KB. `PUT /word` stores the word in `data/word` under the
 * working directory, and every response contains that file. Like a database, the server refuses to initialize a
 * non-empty folder.
 *
 * Rainbond's builder pulls only from a registry, ignoring the nodes' mirrors and local images. Generating and pushing
 * the image in a step works offline, on any cluster and with any bundle.
 */
export function testServer(architecture: Architecture, { address = '0.0.0.0', port = testServerPort } = {}): Buffer {
  const data = Buffer.alloc(dataBytes);
  data.writeUInt16LE(2, 0); // sin_family: AF_INET
  data.writeUInt16BE(port, 2);
  data.set(address.split('.').map(Number), 4);
  data.write('data/word', 16);
  data.write('data', 26);
  data.write('HTTP/1.0 200 OK\r\nContent-Type: text/plain\r\n\r\n', 32);
  return elfProgram(architecture, Buffer.concat([data, Buffer.from(code[architecture].join(''), 'hex')]), dataBytes);
}
